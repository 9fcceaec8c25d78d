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

  <artifactId>scenarios-testkit</artifactId>
  <name>Faultline: scenarios/testkit</name>
  <description>Loads and runs scenarios in the tests of other modules.</description>

  <properties>
    <!-- Test code: it is checked as such, is skipped with the tests, and is not published. -->
    <faultline.mainChecks>${faultline.testChecks}</faultline.mainChecks>
    <forbiddenapis.skip>true</forbiddenapis.skip>
    <maven.test.skip>false</maven.test.skip>
    <maven.main.skip>${maven.test.skip}</maven.main.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-language</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>
</project>
