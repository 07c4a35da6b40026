"request SearchInputs > ended_since": {default: null, max: 9223372036854775807, min: 0, types: [integer, 'null']}
"response DueList > outbox_age_ms": {gives: [integer]}
"route list_executions > query ended_since": {max: 9223372036854775807, min: 0, types: [integer]}
"route list_executions_briefly > query ended_since": {max: 9223372036854775807, min: 0, types: [integer]}
"route list_pauses > query without_ended": {default: false, types: [boolean]}
