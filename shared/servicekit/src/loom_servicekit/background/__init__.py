"""The building blocks of work beside the routes: loops, pauses and retries."""
