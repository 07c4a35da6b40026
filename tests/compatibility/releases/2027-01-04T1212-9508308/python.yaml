"loom.Client > list > ended_since": {default: null, has: [keyword]}
"loom.Client > search > ended_since": {default: null, has: [keyword]}
"loom.kernel.calls.DueList > outbox_age_ms": {}
"loom.kernel.calls.ListExecutions > ended_since": {}
"loom.kernel.calls.ListPauses > without_ended": {}
"loom.kernel.calls.SearchInputs > ended_since": {}
