<?xml version="1.0" encoding="UTF-8"?>
<!-- One line per event, on standard error: standard output is the audit stream's. SPIKE_SYSTEM_LOG_LEVEL sets the level of our own loggers. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <include resource="io/spike/server/${SPIKE_SYSTEM_LOG_FORMAT:-text}-log.xml"/>
  <!-- Always log the line that reports that the Keeper is ready. -->
  <logger name="io.spike.keeper.KeeperMain" level="INFO"/>
  <logger name="io.spike" level="${SPIKE_SYSTEM_LOG_LEVEL:-INFO}"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
