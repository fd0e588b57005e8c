<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Commands report their own failures. Nodes take the level from their config. -->
  <logger name="io.quorate" level="WARN"/>
  <root level="ERROR">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
