<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.faultline</groupId>
    <artifactId>faultline-parent</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>protocols-parent</artifactId>
  <packaging>pom</packaging>
  <name>Faultline: protocols</name>
  <description>The systems under test, a module for each family.</description>

  <modules>
    <module>testkit</module>
    <module>kit</module>
    <module>consensus</module>
    <module>transactions</module>
    <module>coordination</module>
    <module>storage</module>
    <module>balancing</module>
    <module>services</module>
    <module>kafka</module>
    <module>jobs</module>
    <module>foundations</module>
    <module>all</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>simulator-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>de.thetaphi</groupId>
        <artifactId>forbiddenapis</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <bundledSignatures>
                <bundledSignature>jdk-unsafe</bundledSignature>
                <bundledSignature>jdk-deprecated</bundledSignature>
                <bundledSignature>jdk-system-out</bundledSignature>
                <bundledSignature>jdk-reflection</bundledSignature>
              </bundledSignatures>
              <signaturesFiles>
                <signaturesFile>${maven.multiModuleProjectDirectory}/src-test/config/forbidden-in-simulated-code.txt</signaturesFile>
              </signaturesFiles>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The published POMs have no parents. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-deploy-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
