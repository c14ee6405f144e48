<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <include resource="io/spike/server/${SPIKE_SYSTEM_LOG_FORMAT:-text}-log.xml"/>
  <logger name="io.spike.sync.SyncMain" level="INFO"/>
  <logger name="io.spike" level="${SPIKE_SYSTEM_LOG_LEVEL:-INFO}"/>
  <!-- Its messages can quote request and response bodies, which contain values. -->
  <logger name="io.fabric8" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
