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

  <artifactId>scenarios-parent</artifactId>
  <packaging>pom</packaging>
  <name>Faultline: scenarios</name>
  <description>The scenario language and library, campaigns, the command line, the JUnit extension.</description>

  <modules>
    <module>language</module>
    <module>testkit</module>
    <module>campaigns</module>
    <module>output</module>
    <module>debugger</module>
    <module>services</module>
    <module>programs</module>
    <module>maelstrom</module>
    <module>kafka</module>
    <module>cli</module>
    <module>junit</module>
    <module>all</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>testkit</artifactId>
      <scope>test</scope>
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
              </bundledSignatures>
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

  <profiles>
    <!-- mvn -Pspark …: the optional module, whose dependencies are larger than all others together. -->
    <profile>
      <id>spark</id>
      <modules>
        <module>spark</module>
      </modules>
    </profile>
  </profiles>
</project>
