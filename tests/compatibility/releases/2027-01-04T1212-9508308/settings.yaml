"client > LOOM_DB_CONNECTIONS": {}
"client > LOOM_PROXY": {}
