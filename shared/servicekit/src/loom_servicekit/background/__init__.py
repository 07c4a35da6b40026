"""The building blocks of work beside the routes: loops, and the pauses between their rounds."""
