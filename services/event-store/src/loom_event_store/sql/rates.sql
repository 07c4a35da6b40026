-- name: rate
SELECT * FROM own.rates WHERE namespace = :namespace AND rate = :rate AND key = :key;
