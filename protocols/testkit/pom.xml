<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.faultline</groupId>
    <artifactId>protocols-parent</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>testkit</artifactId>
  <name>Faultline: protocols/testkit</name>
  <description>Fakes, harnesses and small protocols that the tests of several modules share, and the conformance test for protocols.</description>

  <properties>
    <!-- Test code, and checked as such. Users depend on it, so it is built even without tests. -->
    <faultline.mainChecks>${faultline.testChecks}</faultline.mainChecks>
    <forbiddenapis.skip>true</forbiddenapis.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
    <!-- For SoleViolationContract. Provided, so that users choose their own version of JUnit. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
