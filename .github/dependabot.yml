version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      libraries:
        update-types: [minor, patch]
        # The formatter may change every source, so it gets its own pull request.
        exclude-patterns: ["com.palantir.javaformat:*"]

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/java]
    schedule:
      interval: monthly

  - package-ecosystem: pip
    directory: /build/lint
    schedule:
      interval: monthly

  - package-ecosystem: npm
    directory: /build/lint
    schedule:
      interval: monthly
    # These supply the types of the versions that pom.xml bundles.
    ignore:
      - dependency-name: preact
      - dependency-name: htm
