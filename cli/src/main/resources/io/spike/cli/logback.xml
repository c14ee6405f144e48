<!-- spike dev speaks to its user by itself; its libraries only when something is wrong. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <conversionRule conversionWord="escapedMessage" class="io.spike.server.EscapedMessage"/>
  <conversionRule conversionWord="escapedStackTrace" class="io.spike.server.EscapedStackTrace"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %escapedMessage%n%escapedStackTrace</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="stderr"/></root>
</configuration>
