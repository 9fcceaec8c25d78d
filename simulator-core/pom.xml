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

  <artifactId>simulator-parent</artifactId>
  <packaging>pom</packaging>
  <name>Faultline: simulator-core</name>
  <description>The simulated world and its checkers.</description>

  <modules>
    <module>engine</module>
    <module>checkers</module>
    <module>run</module>
  </modules>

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
              <excludes>
                <!-- It gives libraries what the JDK would, made of what the simulation has. -->
                <exclude>dev/faultline/hosting/*.class</exclude>
              </excludes>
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
