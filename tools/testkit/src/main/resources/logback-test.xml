<!-- What tests print of the log: what the project itself warns of, and nothing of the libraries' talk. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%ex{5}</pattern></encoder>
  </appender>
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <logger name="org.apache.pekko" level="ERROR"/>
  <logger name="org.apache.ratis" level="OFF"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
