<?xml version="1.0" encoding="UTF-8"?>
<!-- One line per event, on standard error: standard output is the audit stream's. SPIKE_SYSTEM_LOG_LEVEL sets the level of our own loggers. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <include resource="io/spike/server/${SPIKE_SYSTEM_LOG_FORMAT:-text}-log.xml"/>
  <!-- The line that says that the node listens, whatever the level. -->
  <logger name="io.spike.nexus.NexusMain" level="INFO"/>
  <logger name="io.spike" level="${SPIKE_SYSTEM_LOG_LEVEL:-INFO}"/>
  <!--
    About a hundred lines per start otherwise, and ten for every attempt to elect a leader while most nodes are away. Who leads, and
    that nobody does, our own loggers say.
  -->
  <logger name="org.apache.ratis" level="WARN"/>
  <!-- A line, some with a stack, for every attempt at a peer that is away, and again when a connection is renewed. -->
  <logger name="org.apache.ratis.grpc.server" level="ERROR"/>
  <!-- Ten lines a second while a peer's name does not resolve. AddressBook logs that once. -->
  <logger name="org.apache.ratis.thirdparty.io.grpc.internal.ManagedChannelImpl" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
