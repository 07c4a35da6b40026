"loom list > --ended-since": {default: null, has: [one]}
"loom migrate > --database": {default: null, has: [one]}
