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

  <artifactId>scenarios-kafka</artifactId>
  <name>Faultline: scenarios/kafka</name>
  <description>Runs scenarios of the Kafka model on real brokers and clients, and compares the outcomes.</description>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-output</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>protocols-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-programs</artifactId>
    </dependency>
    <!-- From the user's installation. -->
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${kafka.version}</version>
      <scope>provided</scope>
    </dependency>

    <!-- The logging of Kafka's releases. -->
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-slf4j-impl</artifactId>
      <version>2.25.5</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-core</artifactId>
      <version>2.25.5</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>tests</id>
            <configuration>
              <!-- What these libraries call licences that the parent accepts, and MIT without attribution. -->
              <includedLicenses combine.children="append">
                <includedLicense>Apache 2.0</includedLicense>
                <includedLicense>Apache 2.0 License</includedLicense>
                <includedLicense>Apache License 2.0</includedLicense>
                <includedLicense>BSD 2-Clause License</includedLicense>
                <includedLicense>EPL 1.0</includedLicense>
                <includedLicense>Go License</includedLicense>
                <includedLicense>MIT-0</includedLicense>
                <includedLicense>Public Domain</includedLicense>
              </includedLicenses>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
