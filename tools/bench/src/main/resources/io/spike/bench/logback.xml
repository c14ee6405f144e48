<!-- Results go to standard output, so log only problems, to standard error. -->
<configuration>
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <!-- Ratis logs many errors when the baseline servers stop. -->
  <logger name="org.apache.ratis" level="OFF"/>
  <root level="WARN"><appender-ref ref="err"/></root>
</configuration>
