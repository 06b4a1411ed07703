<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24} %msg %kvp%n</pattern>
    </encoder>
  </appender>
  <logger name="dev.quorate" level="INFO"/>
  <!-- Simulations log thousands of times what a real operator logs once. -->
  <logger name="dev.quorate.runtime.lease" level="ERROR"/>
  <logger name="dev.quorate.ensemble.execute.PlanExecutor" level="OFF"/>
  <!-- Fabric8 warns about every resource whose API version is not v1, including Quorate's. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="ERROR"/>
  <!-- As in a backup pod. -->
  <logger name="com.azure" level="OFF"/>
  <logger name="com.microsoft" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
