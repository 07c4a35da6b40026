"""The nouns of the kernel: events, heads, parks and hints, and the rules that need nothing else. It knows no call."""
