<included>
  <conversionRule conversionWord="escapedMessage" class="io.spike.server.EscapedMessage"/>
  <conversionRule conversionWord="escapedStackTrace" class="io.spike.server.EscapedStackTrace"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %logger{0}: %escapedMessage%n%escapedStackTrace</pattern>
    </encoder>
  </appender>
</included>
