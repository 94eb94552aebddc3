spring:
  application:
    name: bandeng
  autoconfigure:
    # These time every command and statement, which often costs more than running it. The application does not use their metrics.
    exclude:
      - org.springframework.boot.data.redis.autoconfigure.observation.LettuceObservationAutoConfiguration
      - org.springframework.boot.r2dbc.autoconfigure.observation.R2dbcObservationAutoConfiguration
  flyway:
    placeholders:
      zone: ${bandeng.zone}
  main:
    banner-mode: "off"
    lazy-initialization: false
  persistence:
    # DatabaseClient translates exceptions itself, so repositories need no proxy for it.
    exceptiontranslation.enabled: false
  r2dbc:
    pool:
      initial-size: 2
      max-size: 16
      # These limits let a resident get a reply in time. Startup waits longer.
      max-acquire-time: 4s
      max-create-connection-time: 4s
    properties:
      # Ends a turn that hangs. The application's longest statement takes milliseconds.
      statementTimeout: PT20S
      # JIT compilation takes longer than running any of our statements.
      options: jit=off
      # Detects a server that disappeared without closing the connection.
      tcpKeepAlive: true
  netty:
    # Leak detection would record a stack trace for about one buffer in a hundred.
    leak-detection: disabled
  reactor:
    netty:
      # All requests have completed before the quiet period begins.
      shutdown-quiet-period: 0s
  data:
    redis:
      timeout: 2s
      connect-timeout: 2s
      lettuce:
        cluster:
          # A frozen master closes no connection and redirects nobody, so only asking the other nodes finds its successor.
          refresh:
            period: 10s
            adaptive: true
      repositories:
        enabled: false
  http:
    codecs:
      # Fits a large dialog file. Form encoding takes nine bytes per Chinese character.
      max-in-memory-size: 2MB
  session:
    timeout: 12h
  thymeleaf:
    enable-spring-el-compiler: true
    reactive:
      media-types: text/html;charset=UTF-8
  web:
    resources:
      cache:
        cachecontrol:
          no-cache: true
      chain:
        enabled: true
  messages:
    basename: messages
    fallback-to-system-locale: false
  task:
    scheduling:
      pool:
        # A job keeps its thread until it ends. Webhooks, the spool, duplicates, broadcasts and media can all take minutes,
        # and the job that alerts staff to an emergency must still find one.
        size: 6
server:
  shutdown: graceful
  compression:
    enabled: true
management:
  metrics:
    observations:
      # Operators' dashboards may use the *_active_seconds series, which Spring Boot leaves out by default.
      include-active-long-task-timer: true
  observations:
    enable:
      spring.security: false
  endpoints:
    web:
      exposure:
        include: health, prometheus
  endpoint:
    health:
      probes:
        enabled: true
      group:
        # Monitoring and Docker check this group. Emergencies are taken even while it is down, so /wechat must stay routed.
        readiness:
          include: readinessState, r2dbc, redis, messages
logging:
  pattern:
    # FaultPrinter writes %fault. Continuation lines start with a space, so user input cannot forge a log entry.
    console: "%clr(%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}){faint} %clr(%5p) %clr(%-30.30logger{29}){cyan} %clr(:){faint} %replace(%m){'(?<=[\r\n])', ' '}%fault%n"
  structured:
    json:
      stacktrace:
        printer: org.bandeng.ops.FaultPrinter
  level:
    root: warn
    org.bandeng: info
    # The application reports a startup failure itself, once and in plain language.
    org.springframework.boot.web.server.reactive.context: error
    org.springframework.boot.SpringApplication: error
    org.springframework.boot.diagnostics.LoggingFailureAnalysisReporter: off
    # ErrorLoggingFilter logs these errors without the URL.
    org.springframework.boot.webflux.autoconfigure.error.AbstractErrorWebExceptionHandler: off
    org.springframework.web.HttpLogging: off
bandeng:
  data-dir: ./data
  job-interval: 5s
  backup:
    max-age: 2d
  robot:
    fault-delay: 90s
  media:
    heic-command: heif-convert
  audit:
    kept: 365d
  retention:
    conversations: 730d
  session:
    longest: 7d
  zone: Asia/Shanghai
