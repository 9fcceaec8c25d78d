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

  <artifactId>simulator-checkers</artifactId>
  <name>Faultline: simulator-core/checkers</name>
  <description>Invariants, the checkers of consistency models and isolation levels, and data types.</description>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>simulator-engine</artifactId>
    </dependency>
  </dependencies>
</project>
