<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.faultline</groupId>
    <artifactId>simulator-parent</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>simulator-core</artifactId>
  <name>Faultline: simulator-core/run</name>
  <description>A simulation with its workload, phases and gates. It brings the engine and the checkers.</description>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>simulator-checkers</artifactId>
    </dependency>
  </dependencies>
</project>
