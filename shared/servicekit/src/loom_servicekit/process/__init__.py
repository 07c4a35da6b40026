"""A service as a process: its application, its server, its main function and its orderly stop."""
