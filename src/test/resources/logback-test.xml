<configuration>
  <!-- Spring's base.xml would also write a file in the temporary folder, which another user may own. -->
  <include resource="org/springframework/boot/logging/logback/defaults.xml"/>
  <include resource="org/springframework/boot/logging/logback/console-appender.xml"/>
  <root level="INFO">
    <appender-ref ref="CONSOLE"/>
  </root>
  <!-- Says at each window that it does not know this version of Chromium; nothing here needs it to. -->
  <logger name="org.openqa.selenium" level="ERROR"/>
</configuration>
