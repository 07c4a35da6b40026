"""Faults of the brokers or of their settings, in words that name the cause and the fix."""

from __future__ import annotations

import ssl
from dataclasses import dataclass

from aiokafka.errors import (
    ClusterAuthorizationFailedError,
    GroupAuthorizationFailedError,
    IllegalSaslStateError,
    KafkaConnectionError,
    SaslAuthenticationFailed,
    TopicAuthorizationFailedError,
    UnsupportedSaslMechanismError,
)

from loom.errors import StoreUnavailable
from loom.variables import read_again
from loom_servicekit.bus.settings import KafkaSettings

DENIED = (TopicAuthorizationFailedError, GroupAuthorizationFailedError, ClusterAuthorizationFailedError)
GRANT = "grant Loom's Kafka user the rights that `loom docs operate/kafka` lists"
CHECK_NETWORK = "check LOOM_KAFKA_BOOTSTRAP and the network connection to the brokers"

_OUT_OF_DATE = (9, 10)  # OpenSSL's codes of a certificate that isn't valid yet, and of one that has expired
_OTHER_NAME = (62, 64)  # those of a certificate for another host name, and for another IP address


@dataclass(frozen=True, slots=True)
class Fault:
    """A fault that an operator can fix."""

    found: str
    fix: str

    def __str__(self) -> str:
        return f"{self.found}: {self.fix}"


class KafkaUnusable(StoreUnavailable):
    """The brokers can't be used until somebody fixes `fault`."""

    def __init__(self, fault: Fault) -> None:
        super().__init__(str(fault))
        self.fault = fault


def explain(error: BaseException, address: str, settings: KafkaSettings, *, is_advertised: bool = False) -> Fault:
    """Return why a connection to a broker failed. `is_advertised`: the brokers named `address`, not the operator."""
    cause = error.__cause__ if isinstance(error.__cause__, ssl.SSLError) else error
    match cause:
        case ssl.SSLCertVerificationError():
            return Fault(f"TLS: can't verify the certificate of {address} ({cause.verify_message})", _trust(cause))
        case ssl.SSLError() if "ALERT" in (cause.reason or ""):
            return Fault(f"TLS: {address} rejected the connection ({cause.reason})", _identify(settings))
        case ssl.SSLError():
            return Fault(f"TLS: the handshake with {address} failed ({cause.reason or cause})", _match(settings))
        case SaslAuthenticationFailed() if settings.uses_token:
            return blame_token(address)
        case SaslAuthenticationFailed():
            found = f"{address} rejected the user {read_again(settings.username or '')} with {settings.mechanism}"
            return Fault(found, "correct LOOM_KAFKA_USERNAME, LOOM_KAFKA_PASSWORD or LOOM_KAFKA_MECHANISM")
        case UnsupportedSaslMechanismError():
            found = f"{address} doesn't offer the SASL mechanism {settings.mechanism}"
            return Fault(found, "set LOOM_KAFKA_MECHANISM to one of the listener's sasl.enabled.mechanisms")
        case IllegalSaslStateError():
            plain = settings.security.removeprefix("sasl_")
            return Fault(f"{address} doesn't use SASL", f"set LOOM_KAFKA_SECURITY={plain}, or use another port")
        case KafkaConnectionError() | ConnectionResetError() | BrokenPipeError():
            return Fault(f"{address} closed the connection, which used {settings.security}", _match(settings))
    reason = str(cause) or "timed out"
    if is_advertised:
        found = f"the brokers advertise the address {address}, which does not answer ({reason})"
        return Fault(found, "start that broker, or correct its advertised.listeners")
    return Fault(f"the brokers do not answer at {address} ({reason})", CHECK_NETWORK)


def blame_token(address: str) -> Fault:
    """Return the fault of a token that a broker doesn't accept."""
    fix = "check that the token in LOOM_KAFKA_TOKEN_FILE is renewed before it expires, and its issuer and audience"
    return Fault(f"{address} rejected the token for OAUTHBEARER", fix)


def _trust(error: ssl.SSLCertVerificationError) -> str:
    if error.verify_code in _OTHER_NAME:
        return "use a name from the certificate in LOOM_KAFKA_BOOTSTRAP and in the brokers' advertised.listeners"
    if error.verify_code in _OUT_OF_DATE:
        return "renew the certificate, or correct this machine's clock"
    return "set LOOM_KAFKA_CA_FILE to the certificate of the authority that signed it"


def _identify(settings: KafkaSettings) -> str:
    if settings.cert_file is None:
        return "if the listener requires a client certificate, set LOOM_KAFKA_CERT_FILE and LOOM_KAFKA_KEY_FILE"
    return "check that LOOM_KAFKA_CERT_FILE hasn't expired, and that the brokers trust its authority"


def _match(settings: KafkaSettings) -> str:
    fix = "set LOOM_KAFKA_SECURITY to the listener's protocol (plaintext, ssl, sasl_plaintext or sasl_ssl)"
    return f"{fix}; {_identify(settings)}" if settings.uses_tls else fix
