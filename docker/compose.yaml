# Bandeng with its own PostgreSQL and Redis:
#   cp docker/.env.example docker/.env   and fill it in
#   docker compose -f docker/compose.yaml up -d
# Without BANDENG_WECHAT_APP_ID, it runs as a sandbox with a simulated phone at /simulator.
name: bandeng

services:
  app:
    image: bandeng
    build:
      context: ..
      dockerfile: docker/Dockerfile
    restart: unless-stopped
    depends_on:
      postgres: { condition: service_healthy }
      redis: { condition: service_healthy }
    # Binds to loopback, so remote clients must use the reverse proxy. See nginx.conf.
    ports:
      - "127.0.0.1:${BANDENG_PORT:-8080}:8080"
    # This file accepts every setting in docs/reference/settings.md. For example, bandeng.portal.link-life is BANDENG_PORTAL_LINKLIFE.
    env_file: .env
    environment:
      SPRING_R2DBC_URL: r2dbc:postgresql://postgres:5432/bandeng
      SPRING_R2DBC_USERNAME: bandeng
      SPRING_R2DBC_PASSWORD: ${POSTGRES_PASSWORD:?set POSTGRES_PASSWORD in docker/.env，请在 docker/.env 中填写此项}
      SPRING_DATA_REDIS_HOST: redis
      SPRING_DATA_REDIS_PASSWORD: ${REDIS_PASSWORD:?set REDIS_PASSWORD in docker/.env，请在 docker/.env 中填写此项}
      BANDENG_ADMIN_INITIAL_PASSWORD: ${BANDENG_ADMIN_INITIAL_PASSWORD:?set BANDENG_ADMIN_INITIAL_PASSWORD in docker/.env，请在 docker/.env 中填写此项}
    volumes:
      - data:/var/lib/bandeng
      # Initially holds the image's scripts. Staff publish their changes here.
      - dialogs:/opt/bandeng/dialogs
      # For the files of BANDENG_COMMUNITY_IMPORT, such as directory/places.csv
      - ./directory:/opt/bandeng/directory:ro
    security_opt: [ "no-new-privileges:true" ]
    cap_drop: [ ALL ]

  postgres:
    image: postgres:18
    restart: unless-stopped
    environment:
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set POSTGRES_PASSWORD in docker/.env，请在 docker/.env 中填写此项}
    volumes:
      - postgres:/var/lib/postgresql
      - ./create-user.sh:/docker-entrypoint-initdb.d/create-user.sh:ro
    healthcheck:
      test: [ "CMD-SHELL", "pg_isready -h 127.0.0.1 -U bandeng -d bandeng" ]
      interval: 5s
      retries: 20

  redis:
    image: redis:8
    restart: unless-stopped
    environment:
      REDISCLI_AUTH: ${REDIS_PASSWORD:?set REDIS_PASSWORD in docker/.env，请在 docker/.env 中填写此项}
    # The image drops root privileges only if the command starts with redis-server.
    command: [ "redis-server", "--appendonly", "yes", "--maxmemory-policy", "noeviction", "--requirepass", "${REDIS_PASSWORD}" ]
    volumes:
      - redis:/data
    healthcheck:
      test: [ "CMD", "redis-cli", "ping" ]
      interval: 5s
      retries: 20

  # Optional and untested speech recognition: docker compose --profile speech up -d. See docs/reference/voice.md.
  speech:
    profiles: [ speech ]
    image: bandeng-speech
    build:
      context: .
      dockerfile: Dockerfile.speech
    restart: unless-stopped
    volumes:
      # Keeps the model that the first start downloads.
      - speech-models:/home/speech/.cache
    security_opt: [ "no-new-privileges:true" ]
    cap_drop: [ ALL ]

volumes:
  data:
  dialogs:
  postgres:
  redis:
  speech-models:
