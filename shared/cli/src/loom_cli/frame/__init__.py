"""The parts that commands share: their definition, parsing, inputs and printing."""
