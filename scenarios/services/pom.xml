<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.faultline</groupId>
    <artifactId>scenarios-parent</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>scenarios-services</artifactId>
  <name>Faultline: scenarios/services</name>
  <description>What scenarios, campaigns, reports and the command line need for call graphs of services.</description>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-output</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>protocols-services</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>protocols</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
