"""The API of the services: their routes, batches of calls, and the OpenAPI document."""
