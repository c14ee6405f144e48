<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-nexus</artifactId>
  <name>spike-nexus</name>
  <description>The server: APIs, request handling and node wiring</description>
  <properties>
    <test.forks>2</test.forks>
    <integration.test.gc>G1</integration.test.gc>
    <integration.test.jvm.flags>${optimize.cryptography}</integration.test.jvm.flags>
    <!-- The mutation tests of tokens run here, and also mutate classes of the module nexus/identity. -->
    <crossModule>true</crossModule>
  </properties>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-api</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-identity</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-store</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-server-runtime</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-keeper</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-raft</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-console</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-backup</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-keys</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-investigation</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <!-- Clients of Vault, which are to work as they are. -->
    <dependency><groupId>io.github.jopenlibs</groupId><artifactId>vault-java-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.vault</groupId><artifactId>spring-vault-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-testkit</artifactId></dependency>
  </dependencies>

  <profiles>
    <!-- These tests often wait for elections and periodic tasks. -->
    <profile><id>faults</id><properties><integration.test.forks>3</integration.test.forks></properties></profile>
    <profile>
      <id>mutations</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <!-- The token and issuer classes are in the module nexus/identity, but their tests are here. -->
            <configuration><crossModule>true</crossModule></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

</project>
