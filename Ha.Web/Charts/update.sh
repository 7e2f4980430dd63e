#!/bin/bash
# Copies uPlot and its license from the npm registry. The results are committed, so building the product needs no npm.
set -euo pipefail
version=1.6.32
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

cd "$work"
tar xf "$(npm pack --silent "uplot@$version")"
# The package has no minified module.
{ cat package/dist/uPlot.iife.min.js; echo 'export default uPlot;'; } >"$root/Ha.Web/wwwroot/assets/uplot.js"
cp package/dist/uPlot.min.css "$root/Ha.Web/wwwroot/assets/uplot.css"
cp package/LICENSE "$root/packaging/licences/uPlot.txt"
