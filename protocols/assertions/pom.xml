<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.faultline</groupId>
    <artifactId>faultline-parent</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>faultline-assertions</artifactId>
  <name>Faultline: assertions</name>
  <description>Assertions for a program's own code, which do nothing outside the simulator.</description>

  <properties>
    <maven.compiler.release>11</maven.compiler.release>
    <maven.compiler.testRelease>21</maven.compiler.testRelease>
  </properties>

  <!-- Production code depends on this jar, so it passes on none of the parent's dependencies. It uses no
       annotations either, because a user's compiler would warn that their classes are missing. -->
  <dependencies>
    <dependency>
      <groupId>org.apiguardian</groupId>
      <artifactId>apiguardian-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The tests of programs with assertions are here: in another module, every campaign would find
         their assertions on the class path and require them. -->
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>programs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-programs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.antithesis</groupId>
      <artifactId>sdk</artifactId>
      <version>${antithesis.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The SDK's methods take its ObjectNode. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson2.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
