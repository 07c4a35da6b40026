"""The building blocks of work beside the routes: loops, waits and retries."""
