<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%level %logger{0}: %msg%n</pattern></encoder>
  </appender>
  <!-- They warn about what the sandbox is meant to be: without a reaper container and without a network card. -->
  <logger name="org.testcontainers.utility.ResourceReaper" level="ERROR"/>
  <logger name="io.grpc.netty.shaded.io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="WARN"><appender-ref ref="stderr"/></root>
</configuration>
