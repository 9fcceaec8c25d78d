<dependency>
  <groupId>dev.faultline</groupId><artifactId>scenarios</artifactId><version>1.1.0</version><scope>test</scope>
</dependency>
