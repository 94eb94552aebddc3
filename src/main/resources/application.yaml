spring:
  application:
    name: bandeng
  autoconfigure:
    # They would time each command and statement, which takes longer than many of them; no metric of the program is theirs.
    exclude:
      - org.springframework.boot.data.redis.autoconfigure.observation.LettuceObservationAutoConfiguration
      - org.springframework.boot.r2dbc.autoconfigure.observation.R2dbcObservationAutoConfiguration
  flyway:
    placeholders:
      zone: ${bandeng.zone}
  main:
    banner-mode: "off"
    lazy-initialization: false
  r2dbc:
    pool:
      initial-size: 2
      max-size: 16
      # Within these a resident gets an answer; the start waits longer.
      max-acquire-time: 4s
      max-create-connection-time: 4s
    properties:
      # A turn that hangs must end some day; the longest statement of the program takes milliseconds.
      statementTimeout: PT20S
      # Compiling a statement takes longer than running any of ours.
      options: jit=off
      # A server that vanished without a word is noticed some day.
      tcpKeepAlive: true
  netty:
    # Looks for mistakes in Netty's own use of memory, by keeping the long way that led to each hundredth buffer.
    leak-detection: disabled
  reactor:
    netty:
      # When it begins, every call has been answered.
      shutdown-quiet-period: 0s
  data:
    redis:
      timeout: 2s
      connect-timeout: 2s
      repositories:
        enabled: false
  http:
    codecs:
      # A dialog file with much Chinese in it, as browsers send forms: nine bytes a character.
      max-in-memory-size: 2MB
  session:
    timeout: 12h
  webflux:
    multipart:
      max-parts: 40
      # As much as UploadFilter lets in: the page then refuses a photo that is too large, and keeps the words.
      max-disk-usage-per-part: 21MB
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
        size: 3
server:
  shutdown: graceful
  compression:
    enabled: true
management:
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
        # Where the load balancer and Docker look: whoever cannot take a message gets none.
        readiness:
          include: readinessState, r2dbc, redis, messages
logging:
  pattern:
    # FaultPrinter writes %fault. Each further line of a message begins with a blank: what somebody typed cannot look like a line of the log.
    console: "%clr(%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}){faint} %clr(%5p) %clr(%-30.30logger{29}){cyan} %clr(:){faint} %replace(%m){'(?<=[\r\n])', ' '}%fault%n"
  structured:
    json:
      stacktrace:
        printer: org.bandeng.ops.FaultPrinter
  level:
    root: warn
    org.bandeng: info
    # What goes wrong at start is said once, in plain words, after it.
    org.springframework.boot.web.server.reactive.context: error
    org.springframework.boot.diagnostics.LoggingFailureAnalysisReporter: off
    # ErrorLoggingFilter logs these without their address.
    org.springframework.boot.webflux.autoconfigure.error.AbstractErrorWebExceptionHandler: off
    org.springframework.web.HttpLogging: off
bandeng:
  data-dir: ./data
  job-interval: 5s
  media:
    heic-command: heif-convert
  audit:
    kept: 365d
  retention:
    conversations: 730d
  session:
    longest: 7d
  zone: Asia/Shanghai
