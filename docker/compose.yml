# `docker compose -f docker/compose.yml` controls the same containers as `docker compose` in the repository's root.
name: ha-appliance
include:
  - ../compose.yaml
