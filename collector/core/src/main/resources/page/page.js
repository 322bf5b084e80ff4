// Shows what the address asks for: #PRODUCT/CHART?days=30&find=java. In place of a chart, "all" opens everything.
// An address without a product shows the first view.
(function () {
  'use strict';
  var sections = all(document, 'section[data-product]');
  var views = all(document, '.view');
  var method = document.getElementById('how.counted');
  var period = document.getElementById('period');
  var search = document.getElementById('search');
  var section, product, charts, linked;
  var openedBySearch = [];

  // The address stays that of the view, so that a reader can go on there.
  document.querySelector('header .about a').addEventListener('click', function (click) {
    click.preventDefault();
    explain();
  });
  all(document, '#endpoint').forEach(function (url) { url.textContent = new URL('.', location.origin + location.pathname); });
  if (sections.length === 0) { return; }

  function explain() {
    method.open = true;
    method.scrollIntoView();
    method.querySelector('summary').focus({ preventScroll: true });
  }

  function nameOf(view) {
    return view.dataset.view || view.id;
  }

  function all(parent, selector) {
    return Array.from(parent.querySelectorAll(selector));
  }

  function isOverTime(chart) {
    return chart.kind === 'LINE' || chart.kind === 'STACK';
  }

  // A week or a month is in the period if any of its days is.
  function inPeriod(chart) {
    if (!period.value || !isOverTime(chart)) { return chart; }
    var days = period.value - 1 + (chart.id === 'installations.weeks' ? 6 : 0);
    var first = new Date(Date.parse(product.day) - days * 864e5).toISOString();
    return Object.assign({}, chart, { rows: chart.rows.filter(function (row) { return row[0] >= first.slice(0, row[0].length); }) });
  }

  function isInView(element) {
    return !element.closest('[hidden], details:not([open])');
  }

  function chosenCross(figure) {
    var chooser = figure.querySelector('select');
    if (!chooser.options.length) {
      product.crosses.forEach(function (chart) { chooser.add(new Option(chart.title, chart.id)); });
      chooser.addEventListener('change', drawOpen);
    }
    var chart = product.crosses[chooser.selectedIndex];
    figure.querySelector('.drawing + p').textContent = chart.words;
    return chart;
  }

  // Draws only what a reader sees, and again only if it would look different.
  function drawOpen() {
    all(section, '.drawing').filter(isInView).forEach(function (element) {
      var figure = element.closest('figure');
      var chart = inPeriod(charts.get(element.dataset.chart) || chosenCross(figure));
      var look = [chart.id, chart.rows.length, element.offsetWidth, getComputedStyle(element).color].join();
      var table = figure.querySelector('.scroll');
      if (element.look !== look) { Charts.draw(element, chart, product); }
      element.look = look;
      if (table.look !== look && isInView(table) && (isOverTime(chart) || chart.kind === 'TABLE')) {
        Charts.fillTable(table, chart);
        table.look = look;
      }
    });
  }

  // Opens the topics around a figure, and returns those that were closed.
  function reveal(figure) {
    var closed = all(section, 'details:not([open])').filter(function (topic) { return topic.contains(figure); });
    closed.forEach(function (topic) { topic.open = true; });
    return closed;
  }

  function searchText(figure) {
    var chart = charts.get(figure.dataset.name);
    if (!chart) { return figure.textContent + all(figure, '[data-feature]').map(function (each) { return each.dataset.feature; }); }
    var unused = all(figure, '.unused p').map(function (tokens) { return tokens.textContent; });
    return [chart.id, chart.title, chart.words, isOverTime(chart) ? chart.columns : Charts.labels(chart), unused].join(' ');
  }

  function find() {
    var words = search.value.toLowerCase().split(/[\s.]+/).filter(Boolean);
    var found = all(section, 'figure').filter(function (figure) {
      var text = searchText(figure).toLowerCase();
      return words.every(function (word) { return text.includes(word); });
    });
    all(section, 'figure, details.topic').forEach(function (part) {
      part.hidden = !found.some(function (figure) { return part.contains(figure); });
    });
    openedBySearch.forEach(function (topic) { topic.open = false; });
    openedBySearch = words.length ? found.flatMap(reveal) : [];
    all(section, '.exposure details:not([open])').forEach(function (list) {
      var text = list.textContent.toLowerCase();
      list.open = words.length > 0 && words.every(function (word) { return text.includes(word); });
      if (list.open) { openedBySearch.push(list); }
    });
    // An advisory that is not found may be of something that was not checked.
    var checked = section.querySelector('[data-checked]');
    var scope = !found.length && checked ? '. The search knows ids, not nicknames. ' + checked.textContent : '';
    section.classList.toggle('searching', words.length > 0);
    document.getElementById('found').textContent = words.length ? (found.length || 'Nothing') + ' found in ' + product.name + scope : '';
  }

  function address(id, name, words) {
    var choices = [['days', period.value], ['find', words]].filter(function (choice) { return choice[1]; });
    return '#' + id + (name ? '/' + encodeURI(name) : '') + (choices.length ? '?' + new URLSearchParams(choices) : '');
  }

  // Each link keeps the period, and one to another product also the search.
  function updateLinks() {
    all(section, 'figcaption a').forEach(function (link) { link.hash = address(section.id, link.closest('figure').dataset.name); });
    all(document, 'nav a').forEach(function (link) {
      if (link.dataset.view !== 'services') { link.hash = address(link.dataset.view, '', search.value); }
      link.setAttribute('aria-current', String(views.some(function (view) { return !view.hidden && nameOf(view) === link.dataset.view; })));
    });
  }

  function choose() {
    history.replaceState(null, '', address(section.id, search.value ? '' : linked, search.value));
    if (search.value || section.classList.contains('searching')) { find(); }
    updateLinks();
    drawOpen();
  }

  // Some programs write the slash as %2F when they pass a link on. Unlike decodeURI, this never throws.
  function show() {
    var parts = location.hash.slice(1).split('?');
    var path = new URLSearchParams('path=' + parts[0]).get('path').split('/');
    var choices = new URLSearchParams(parts[1]);
    var view = sections.concat(views).find(function (each) { return nameOf(each) === path[0]; }) || (path[1] || parts[1] ? sections[0] : views[0]);
    section = sections.includes(view) ? view : sections[0];
    product = Charts.figures.products.find(function (each) { return each.id === section.id; });
    charts = new Map(product.charts.concat(product.trends).map(function (chart) { return [chart.id, chart]; }));
    linked = path[1];
    // The table of services has its own search.
    if (nameOf(view) !== 'services') {
      period.value = choices.get('days');
      period.selectedIndex = Math.max(0, period.selectedIndex);
      search.value = choices.get('find');
    }
    views.forEach(function (each) { each.hidden = each !== view; });
    all(document, 'main > .controls, #found').forEach(function (part) { part.hidden = view !== section; });
    if (linked === 'all' || path[0] === method.id) { method.open = true; }
    find();
    all(section, 'figure').forEach(function (figure) {
      if (figure.classList.toggle('linked', figure.dataset.name === linked) || linked === 'all') { reveal(figure); }
    });
    if (linked && linked !== 'all' && !section.querySelector('.linked')) {
      document.getElementById('found').textContent = 'The chart of this link is not shown. It may have too few installations.';
    }
    updateLinks();
    drawOpen();
    all(section, '.linked').forEach(function (figure) {
      figure.scrollIntoView();
      figure.querySelector('a').focus({ preventScroll: true });
    });
  }

  // The first letter of a word finds nearly all charts, which take a while to draw.
  function afterAPause(action) {
    var timer;
    return function () {
      clearTimeout(timer);
      timer = setTimeout(action, 200);
    };
  }

  show();
  period.addEventListener('change', choose);
  search.addEventListener('input', afterAPause(choose));
  document.addEventListener('toggle', drawOpen, true);
  addEventListener('hashchange', show);
  addEventListener('resize', afterAPause(drawOpen));
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', drawOpen);
})();
