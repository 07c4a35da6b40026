"""The parts of HTTP that all requests share: headers, bodies and their limits, error responses, measurement."""
