# Stemma with its graph in Neo4j. Both listen on this machine only.
# Before the first start, set STEMMA_NEO4J_PASSWORD in .env, as docs/neo4j.md shows.
#
#   docker compose up --build      then http://127.0.0.1:4747
#   docker compose exec -T stemma node dist/cli/main.js ingest - < my-list.md
#
# Neo4j Browser: http://127.0.0.1:7474, user neo4j. What is in the graph: graph/README.md
name: stemma

# Without limits the log of a busy year fills the disk.
x-limits: &limits
  logging:
    driver: json-file
    options: { max-size: 10m, max-file: "5" }
  restart: unless-stopped

services:
  neo4j:
    <<: *limits
    image: neo4j:5.26.22-community
    # Heap, page cache, and what Java needs beside them.
    mem_limit: 2500m
    environment:
      NEO4J_AUTH: neo4j/${STEMMA_NEO4J_PASSWORD:?set STEMMA_NEO4J_PASSWORD in .env (at least 8 characters)}
      NEO4J_server_memory_heap_max__size: 1G
      NEO4J_server_memory_pagecache_size: 512M
      NEO4J_dbms_usage__report_enabled: "false"
    ports:
      - "127.0.0.1:7474:7474"
      - "127.0.0.1:7687:7687"
    volumes:
      - neo4j-data:/data
    healthcheck:
      test: ["CMD-SHELL", "wget --no-verbose --tries=1 --spider http://127.0.0.1:7474 || exit 1"]
      interval: 5s
      timeout: 5s
      start_period: 30s
      retries: 20
    # A database that is stopped in the middle of a checkpoint has to recover at the next start.
    stop_grace_period: 1m

  stemma:
    <<: *limits
    build: .
    init: true
    # The server, and one ingest beside it.
    mem_limit: 3g
    depends_on:
      neo4j:
        condition: service_healthy
    # Keys and mail address for the metadata sources, when there are any.
    env_file:
      - path: .env
        required: false
    environment:
      STEMMA_STORE: bolt://neo4j:7687
      STEMMA_NEO4J_USER: neo4j
      STEMMA_NEO4J_PASSWORD: ${STEMMA_NEO4J_PASSWORD:?set STEMMA_NEO4J_PASSWORD in .env (at least 8 characters)}
      STEMMA_NEO4J_DATABASE: neo4j
      STEMMA_HOME: /var/lib/stemma
      STEMMA_HOST: 0.0.0.0
      STEMMA_PORT: "4747"
      # True because the port below is published on the loopback address; change both or none.
      STEMMA_BEHIND_LOOPBACK: "1"
    ports:
      - "127.0.0.1:${STEMMA_PORT:-4747}:4747"
    volumes:
      - stemma-data:/var/lib/stemma
    healthcheck:
      test:
        [
          "CMD",
          "node",
          "-e",
          "fetch('http://127.0.0.1:4747/healthz').then((answer) => process.exit(answer.ok ? 0 : 1), () => process.exit(1))",
        ]
      interval: 10s
      timeout: 5s
      start_period: 120s
      retries: 6
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

volumes:
  neo4j-data:
  stemma-data:
