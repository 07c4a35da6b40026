from django.core.mail import send_mail

import loom


@loom.step
def send(email: str, subject: str) -> None:
    send_mail(subject, "", "shop@example.com", [email])


@loom.workflow
async def notify(ctx: loom.Context, email: str, subject: str) -> None:
    await send(email, subject)
