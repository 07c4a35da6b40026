"loom > database > affectsReadiness": {default: false, types: [boolean]}
